/** Serializers that use a schema registry, and blocking clients of Lograft's and other registries. */
@NullMarked
package io.lograft.serde;

import org.jspecify.annotations.NullMarked;
