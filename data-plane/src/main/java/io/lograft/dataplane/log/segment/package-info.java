/** Segment files, their indexes and preallocation. */
package io.lograft.dataplane.log.segment;
