package org.tallystick.testkit.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.ConsensusProtocol;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.FaultModel;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.fault.FaultCatalogue;
import org.tallystick.testkit.sim.scenario.Scenario;

class DefaultSimEngineTest {
    private static final int SEEDS = 500;

    private record DeclaringEngine(FaultModel faultModel, boolean supportsReconfiguration) implements ConsensusEngine {
        @Override
        public String name() {
            return "declaring";
        }

        @Override
        public FinalityVerifier finalityVerifier(Parameters parameters) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ConsensusProtocol create(EngineContext context) {
            throw new UnsupportedOperationException();
        }
    }

    private static List<Scenario> scenarios(FaultModel model) {
        return LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> Scenario.random(seed, new DeclaringEngine(model, false)))
                .toList();
    }

    private static List<FaultType> faultsOf(Scenario scenario) {
        return scenario.faults().stream()
                .map(planned -> FaultCatalogue.type(planned.fault().name()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"2, false, 3, 4, 5", "3, true, 4, 5, 7", "5, true, 6, 7, 11"})
    void scenariosUseTheWholeFaultThresholdAndNeverExceedIt(
            int ratio, boolean isByzantine, int small, int medium, int large) {
        FaultModel model = new FaultModel(ratio, isByzantine);

        List<Scenario> scenarios = scenarios(model);

        assertThat(scenarios).extracting(each -> each.shape().validators()).containsOnly(small, medium, large);
        assertThat(scenarios).anyMatch(scenario -> scenario.missing() == 2);
        assertThat(scenarios).allSatisfy(scenario -> {
            assertThat(scenario.missing())
                    .isLessThanOrEqualTo(model.maxFaulty(scenario.shape().validators()));
            assertThat(faultsOf(scenario)).allMatch(type -> type.scope().isInfrastructure());
        });
    }

    @Test
    void aCrashFaultEngineMeetsNoByzantineFault() {
        assertThat(scenarios(FaultModel.CRASH_MINORITY)).allSatisfy(scenario -> {
            assertThat(scenario.shape().twins()).isZero();
            assertThat(scenario.shape().byzantine()).isSubsetOf("silent");
            assertThat(faultsOf(scenario)).noneMatch(FaultType::costsVotes);
        });
    }

    @Test
    void aByzantineEngineMeetsTwinsAndLostVotes() {
        assertThat(scenarios(FaultModel.BYZANTINE_FIFTH))
                .anyMatch(scenario -> scenario.shape().twins() > 0)
                .anyMatch(scenario -> faultsOf(scenario).stream().anyMatch(FaultType::costsVotes));
    }

    @Test
    @Tag("slow")
    void aNodeRefusesReconfigurationUnderAnotherFaultModel() {
        ConsensusEngine engine = new DeclaringEngine(FaultModel.BYZANTINE_FIFTH, true);
        SimCluster.Shape shape = new SimCluster.Shape(6, 0, 0, List.of(), Parameters.DEFAULT, engine.name());
        List<String> refusals = new ArrayList<>();
        SimNodes nodes = parts -> {
            LedgerException refusal = assertThrows(LedgerException.class, () -> new LedgerNodes(engine).open(parts));
            refusals.add(refusal.getMessage());
            throw refusal;
        };

        new SimCluster(shape, SimCrypto.MOCK, nodes, 1).start(0);

        assertThat(refusals)
                .singleElement()
                .asString()
                .contains("5f + 1", "return false from supportsReconfiguration()");
    }
}
