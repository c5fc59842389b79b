/** File access shared by the log: disk jobs, free space, rate limits and the common file framing. */
package io.lograft.dataplane.log.disk;
