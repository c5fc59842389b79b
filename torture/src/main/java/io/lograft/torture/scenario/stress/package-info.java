/** Scenarios with overload, resource exhaustion, malformed input or sustained load. */
package io.lograft.torture.scenario.stress;
