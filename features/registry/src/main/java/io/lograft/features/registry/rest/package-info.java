/** Confluent's REST API for the schema registry, as a translation to the gRPC calls. */
@NullMarked
package io.lograft.features.registry.rest;

import org.jspecify.annotations.NullMarked;
