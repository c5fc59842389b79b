/** Runs a scenario against a cluster under load, checks it and reports the result. Depends on no scenario. */
package io.lograft.torture.scenario.harness;
