/** Log compaction: selects the latest record of each key and rewrites segments in the background. */
package io.lograft.dataplane.log.compaction;
