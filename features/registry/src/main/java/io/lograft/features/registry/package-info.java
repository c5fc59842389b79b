/** The schema registry. Its state is part of the metadata image; {@code calls} serves it over gRPC and validates records, and {@code rest} translates the REST API. */
@NullMarked
package io.lograft.features.registry;

import org.jspecify.annotations.NullMarked;
