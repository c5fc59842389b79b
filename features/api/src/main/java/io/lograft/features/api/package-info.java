/** What a feature registers with a broker, and what it may use of it. {@link io.lograft.features.api.FeatureDefinition} is the place to start. */
@NullMarked
package io.lograft.features.api;

import org.jspecify.annotations.NullMarked;
