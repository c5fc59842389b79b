/** Scenarios that kill or stop nodes. */
package io.lograft.torture.scenario.crash;
