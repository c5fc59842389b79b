/** Scenarios that lose unflushed writes in a power cut. */
package io.lograft.torture.scenario.power;
