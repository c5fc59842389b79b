/** How a node's options are declared and read. */
@NullMarked
package io.lograft.features.api.option;

import org.jspecify.annotations.NullMarked;
