package org.tallystick.internal.diagnosis;

/**
 * The remedies for problems of other nodes. Each names who must act. None deletes data, since it may rest on a peer's report.
 * The argument {@code name} is a validator's name, or another description of a node.
 */
final class Remedies {
    private Remedies() {}

    private static String operatorOf(String name) {
        return "The operator of " + name;
    }

    static String start(String name) {
        return operatorOf(name) + " starts the node with `tallystick run`. If it is running, that operator follows"
                + " `tallystick status` there, and checks the settings `listen` and `peers` and the firewall.";
    }

    static String connect(String name) {
        return "The operators of " + name + " and of this node add each other's address to the setting `peers`, and"
                + " open their peer ports to each other.";
    }

    static String openPort(String name) {
        return operatorOf(name) + " opens its peer port for inbound connections, or corrects the setting `announce`.";
    }

    static String repairRoute(String name) {
        return "The operators of " + name + " and of this node repair the firewall, proxy or route between them.";
    }

    static String joinAgreedGenesis(String name) {
        return "The operators of " + name + " and of this node compare the ledger id in `tallystick status` with the"
                + " agreed one. The one whose id differs stops the node, moves `genesis.json`, `store`, `store.witness`"
                + " and any `lists` out of its directory, and runs `tallystick join GENESIS ID` with the agreed genesis,"
                + " then `tallystick run`.";
    }

    static String requestAdmission() {
        return "Send this node's `card.json` to the governors, who run `tallystick propose add CARD` for a validator, or"
                + " else approve `tallystick propose admit CARD`. It then connects automatically. If they have done so,"
                + " check the setting `peers`, the firewall, and that the other nodes run.";
    }

    static String alignVersions(String name) {
        return "The operators of " + name + " and of this node compare `tallystick --version`. The one whose version"
                + " differs from that of the other validators installs theirs, and restarts the node.";
    }

    static String upgrade(String name) {
        return operatorOf(name) + " installs the Tallystick version that the other validators run, and restarts the"
                + " node.";
    }

    static String setClock(String name) {
        return operatorOf(name) + " synchronises the host's clock with a time server; no restart is needed. If it is"
                + " already correct, the other validators' operators do so.";
    }

    static String awaitSync(String name) {
        return "It catches up automatically. " + operatorOf(name) + " waits for that with `tallystick status --wait`,"
                + " which names the cause if it stalls.";
    }

    static String awaitConfirmation(String name) {
        return "It resumes once enough validators are connected to it and running. " + operatorOf(name)
                + " runs `tallystick status` to see what it waits for.";
    }

    static String resumeVoting(String name) {
        return operatorOf(name) + " runs `tallystick status`, which names the step that lets it vote again,"
                + " and passes it on if the governors must act. A restart alone does not help.";
    }

    static String awaitQuorum() {
        return "It resumes automatically once enough validators are connected to it and running. Resolve the other"
                + " problems first.";
    }

    static String provideVotingKey(String name) {
        return operatorOf(name) + " restarts the node with the voting key that its member card names.";
    }

    static String consent(String name) {
        return operatorOf(name) + " reviews the code that `tallystick status` names there, and consents with"
                + " `tallystick contract accept HASH`; no restart is needed.";
    }

    static String acceptRecovery(String name) {
        return operatorOf(name) + " asks the current governors for the id of their recovery, and runs"
                + " `tallystick recover accept ID`; no restart is needed.";
    }

    static String followStatus(String name) {
        return operatorOf(name) + " runs `tallystick status`, and applies the remedy that it prints.";
    }

    static String compareResults(String name) {
        return "The operators of " + name + " and of this node compare `tallystick --version` with that of the other"
                + " validators. If it is the same, the governors pause the contract that is not deterministic.";
    }

    static String stopDuplicate(String name) {
        return operatorOf(name) + " keeps the process that has the current store and signing watermark, and stops the"
                + " other one. If that operator runs only one, the key may be compromised: notify the governors.";
    }

    static String checkClaim(String name) {
        return "Keep this node running. Its operator checks that no copy of it runs; if none does, " + name
                + " is faulty, and its operator inspects it.";
    }

    static String addBandwidth(String name) {
        return "The operators of " + name + " and of this node give the link between them more bandwidth, or the"
                + " applications submit less data.";
    }

    static String freeDiskSpace(String name) {
        return operatorOf(name) + " frees disk space by enlarging the volume or removing other files, or"
                + " restores write access. A running node then resumes automatically.";
    }

    static String inspect(String name) {
        return operatorOf(name) + " follows `tallystick status` there. If the node does not respond, that operator"
                + " checks the host's load and disk, and restarts it.";
    }
}
