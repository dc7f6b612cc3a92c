package org.tallystick.cli;

import java.io.File;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The syntax of the commands that the CLI prints for its user to paste. */
enum Shell {
    /** {@code sh} and its relatives. */
    POSIX("cd", "./", "[A-Za-z0-9_/.,:=+@%-]+"),

    /**
     * What {@code cmd} and PowerShell have in common. In {@code cmd}, {@code cd} does not change the drive. No quotes work in both
     * for a word with {@code "}, {@code %NAME%}, {@code $} or a backtick.
     */
    WINDOWS("pushd", ".\\", "[A-Za-z0-9_/\\\\.:=+-]+");

    /** The shell of this operating system. */
    static final Shell LOCAL = File.separatorChar == '\\' ? WINDOWS : POSIX;

    private static final String SCRIPT_VARIABLE = "TALLYSTICK_SCRIPT";

    private final String changeDirectory;
    private final String workingDirectory;
    private final Pattern plainWord;

    Shell(String changeDirectory, String workingDirectory, String plainWord) {
        this.changeDirectory = changeDirectory;
        this.workingDirectory = workingDirectory;
        this.plainWord = Pattern.compile(plainWord);
    }

    /** Returns a text as one word. */
    String quote(String word) {
        if (plainWord.matcher(word).matches()) {
            return word;
        }
        return this == WINDOWS ? '"' + word + '"' : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the command that changes the working directory. */
    String changeTo(Path directory) {
        return changeDirectory + " " + quote(directory.toString());
    }

    /** Returns the word that runs a script in the working directory. */
    String localScript(String name) {
        return workingDirectory + name;
    }

    /** Returns a process that changes to a directory, and runs a command there. */
    ProcessBuilder processFor(Path directory, String command) {
        if (this == POSIX) {
            return new ProcessBuilder("sh", "-ec", changeTo(directory) + "\n" + command);
        }
        // Java would change the quotes in an argument, and cmd reads a file in the console's code page.
        ProcessBuilder process = new ProcessBuilder("cmd.exe", "/d", "/c", "%" + SCRIPT_VARIABLE + "%");
        process.environment().put(SCRIPT_VARIABLE, changeTo(directory) + " && " + command);
        return process;
    }
}
