/** The stream on which a worker leases records over gRPC. */
@NullMarked
package io.lograft.features.queues.grpc;

import org.jspecify.annotations.NullMarked;
