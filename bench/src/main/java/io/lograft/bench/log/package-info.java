/** What the partition logs cost on this machine's disk. */
package io.lograft.bench.log;
