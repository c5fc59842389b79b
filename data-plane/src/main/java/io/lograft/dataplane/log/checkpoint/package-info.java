/** Durable state beside the segments: checkpoints, leader epochs and the shutdown state. */
package io.lograft.dataplane.log.checkpoint;
