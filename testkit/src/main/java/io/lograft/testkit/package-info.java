/** Ports, child processes and waiting, for tests and benchmarks. Apart from a clock, this package uses only the JDK. */
package io.lograft.testkit;
