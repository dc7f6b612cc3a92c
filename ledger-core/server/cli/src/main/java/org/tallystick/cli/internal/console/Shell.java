package org.tallystick.cli.internal.console;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The syntax of the commands that the CLI prints for its user to paste. */
public enum Shell {
    /** {@code sh} and its relatives. */
    POSIX("cd", "./", "[A-Za-z0-9_/.,:=+@%-]+"),

    /**
     * What {@code cmd} and PowerShell have in common. In {@code cmd}, {@code cd} does not change the drive. No quotes work in both
     * for a word with {@code "}, {@code %NAME%}, {@code $} or a backtick.
     */
    WINDOWS("pushd", ".\\", "[A-Za-z0-9_/\\\\.:=+-]+");

    /** The shell of this operating system. */
    public static final Shell LOCAL = File.separatorChar == '\\' ? WINDOWS : POSIX;

    /** The temporary batch file of {@link #processFor}. */
    public static final String STEP_FILE = "check.cmd";

    private final String changeDirectory;
    private final String workingDirectory;
    private final Pattern plainWord;

    Shell(String changeDirectory, String workingDirectory, String plainWord) {
        this.changeDirectory = changeDirectory;
        this.workingDirectory = workingDirectory;
        this.plainWord = Pattern.compile(plainWord);
    }

    /** Returns a text as one word. */
    public String quote(String word) {
        if (plainWord.matcher(word).matches()) {
            return word;
        }
        return this == WINDOWS ? '"' + word + '"' : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the command that changes the working directory. */
    public String changeTo(Path directory) {
        return changeDirectory + " " + quote(directory.toString());
    }

    /** Returns the word that runs a script in the working directory. */
    public String localScript(String name) {
        return workingDirectory + name;
    }

    /** Returns a process that changes to a directory, and runs a command there. It may write {@link #STEP_FILE} there. */
    public ProcessBuilder processFor(Path directory, String command) throws IOException {
        if (this == POSIX) {
            return new ProcessBuilder("sh", "-ec", changeTo(directory) + "\n" + command);
        }
        // A variable carries the text: Java would change the quotes in an argument, and cmd reads a file in a code
        // page.
        Files.writeString(directory.resolve(STEP_FILE), "@%STEP%\r\n");
        ProcessBuilder process = new ProcessBuilder("cmd.exe", "/d", "/c", localScript(STEP_FILE));
        process.directory(directory.toFile()).environment().put("STEP", changeTo(directory) + " && " + command);
        return process;
    }
}
