package org.tallystick.benchmarks.start;

/** The baseline process: reports that it is ready and waits for its input to close. */
final class BareJvm {
    private BareJvm() {}

    /** Exits when standard input closes. */
    public static void main(String[] args) throws Exception {
        System.out.println(StartCommand.READY);
        while (System.in.read() >= 0) {
            Thread.onSpinWait(); // input is ignored
        }
    }
}
