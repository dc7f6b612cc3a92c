package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class EthereumNodeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html>",
                "[]",
                "{}",
                "{'result':null}",
                "{'result':1}",
                "{'result':'1'}",
                "{'result':'0x'}",
                "{'result':'0x-1'}",
                "{'result':'0xffffffffffffffff'}",
                "{'error':'text'}"
            })
    void aMalformedResponseIsAnIoException(String response) {
        assertThatIOException().isThrownBy(respondingWith(response)::chainId).withMessageContaining("eth_chainId");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'timestamp':'0xffffffffffffff','baseFeePerGas':'0x1','transactions':[]",
                "'timestamp':'0x1','transactions':[]",
                "'timestamp':'0x1','baseFeePerGas':'0x1','transactions':['0x12']",
                "'timestamp':'0x1','baseFeePerGas':'0x1','transactions':['0x123']"
            })
    void aMalformedBlockIsAnIoException(String members) {
        EthereumNode node =
                respondingWith("{'result':{'number':'0x1','hash':'0x" + Hash.ZERO.toHex() + "'," + members + "}}");

        assertThatIOException().isThrownBy(() -> node.block(1)).withMessageContaining("malformed");
    }

    @Test
    void anErrorBecomesOneShortLine() {
        EthereumNode node =
                respondingWith("{'error':{'code':-32000,'message':'no\\n\\u001b[2J" + "x".repeat(5000) + "'}}");

        assertThatIOException()
                .isThrownBy(node::chainId)
                .satisfies(error -> assertThat(error.getMessage())
                        .doesNotContain("\n", "\u001b")
                        .hasSizeLessThan(500));
    }

    @Test
    void aReceiptWithoutABlockIsNoReceipt() throws IOException {
        assertThat(respondingWith("{'error':null,'result':{'blockNumber':null}}")
                        .blockNumberOf(Hash.ZERO))
                .isEmpty();
    }

    private static EthereumNode respondingWith(String json) {
        return new EthereumNode(request -> Bytes.utf8(json.replace('\'', '"')).toArray());
    }
}
