/** Idempotent producer state of a partition, and its snapshots. */
package io.lograft.dataplane.log.producer;
