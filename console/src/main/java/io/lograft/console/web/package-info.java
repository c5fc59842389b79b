/** The console's static files. */
@NullMarked
package io.lograft.console.web;

import org.jspecify.annotations.NullMarked;
