/** Reads from the tail cache and from segment files. */
package io.lograft.dataplane.log.read;
