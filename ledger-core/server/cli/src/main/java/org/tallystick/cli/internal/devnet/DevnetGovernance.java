package org.tallystick.cli.internal.devnet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractCode;

/**
 * Passes a proposal in a devnet with {@code propose} and {@code vote}, as its governors would.
 *
 * @param keyFiles of the nodes' accounts, in the order of the nodes
 */
record DevnetGovernance(DevnetNodes nodes, Map<AccountId, String> keyFiles) {
    /** @param changes the arguments of {@code propose} */
    void decide(List<String> changes, List<ContractCode> code) throws InterruptedException {
        String node = nodes.firstRunning();
        List<AccountId> voters = voters((Map<?, ?>)
                nodes.execute(node, List.of("query", "governance", "Status")).get("value"));
        List<String> proposal = new ArrayList<>(List.of("propose", "--key", keyFiles.get(voters.get(0))));
        proposal.addAll(changes);
        Object id = nodes.execute(node, proposal, code).get("id");
        for (AccountId voter : voters.subList(1, voters.size())) {
            nodes.execute(node, List.of("vote", "--key", keyFiles.get(voter), String.valueOf(id)));
        }
    }

    /** Returns enough governors. The first has no open proposal if possible, since a new one would replace it. */
    List<AccountId> voters(Map<?, ?> status) {
        Map<?, ?> governance = (Map<?, ?>) status.get("governance");
        Set<Object> governors = objects(governance.get("governors"))
                .map(governor -> governor.get("account"))
                .collect(Collectors.toSet());
        Set<Object> proposers = objects(status.get("open"))
                .map(open -> ((List<?>) open.get("approvals")).get(0))
                .collect(Collectors.toSet());
        List<AccountId> voters = new ArrayList<>(keyFiles.keySet());
        voters.removeIf(account -> !governors.contains(account.toString()));
        Collections.reverse(voters);
        voters.sort(Comparator.comparing(account -> proposers.contains(account.toString())));
        int threshold = Integer.parseInt(governance.get("threshold").toString());
        if (voters.size() < threshold) {
            throw Exit.REJECTED.because("a decision needs " + threshold + " governors, and the devnet has the keys of "
                    + voters.size() + "; the other governors must vote themselves");
        }
        return voters.subList(0, threshold);
    }

    /** Returns the items of a JSON list of objects. */
    static Stream<Map<?, ?>> objects(Object list) {
        return ((List<?>) list).stream().map(item -> (Map<?, ?>) item);
    }
}
