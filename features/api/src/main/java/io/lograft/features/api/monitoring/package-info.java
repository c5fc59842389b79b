/** How metrics and health checks are declared and reported. */
@NullMarked
package io.lograft.features.api.monitoring;

import org.jspecify.annotations.NullMarked;
