package io.lograft.server.options;

import io.lograft.base.Address;
import org.jspecify.annotations.NullMarked;

/** A client listener beside the default one. It serves gRPC and Kafka clients. */
@NullMarked
public record NamedListener(String name, Address bind, Address advertised) {}
