/** Recovery of a partition log from its files. */
package io.lograft.dataplane.log.recovery;
