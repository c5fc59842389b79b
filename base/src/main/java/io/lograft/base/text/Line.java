package io.lograft.base.text;

import java.io.IOException;

/**
 * One line of a {@link TextFile}.
 *
 * @param file the file's name
 * @param number counted from 1
 * @param text without the line end
 */
public record Line(String file, int number, String text) {
    /** For example {@code node.properties, line 3}. */
    public String where() {
        return file + ", line " + number;
    }

    /** Whether the line is blank or begins with {@code #}, {@code !} or {@code ;}. */
    public boolean isBlankOrComment() {
        String stripped = Values.strip(text);
        return stripped.isEmpty() || "#!;".indexOf(stripped.charAt(0)) >= 0;
    }

    /** An error that names the file, this line and the cause. */
    public IOException error(String cause) {
        return new IOException(where() + ": " + cause);
    }
}
