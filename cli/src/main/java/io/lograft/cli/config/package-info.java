/** The commands that read and change cluster, broker and topic settings. */
package io.lograft.cli.config;
