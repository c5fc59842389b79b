/** ApiVersions and Metadata. */
@NullMarked
package io.lograft.kafka.metadata;

import org.jspecify.annotations.NullMarked;
