/** Scenarios that pause nodes or change their clocks. */
package io.lograft.torture.scenario.time;
