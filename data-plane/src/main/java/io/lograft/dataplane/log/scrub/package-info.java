/** Background checksum verification of stored segments. */
package io.lograft.dataplane.log.scrub;
