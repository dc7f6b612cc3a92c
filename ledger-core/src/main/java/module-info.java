/**
 * The API, model, built-in contracts and SPIs, and the node implementation.
 *
 * <p>A module that contains contracts must open their packages to this module, which instantiates and reads their records.
 */
@SuppressWarnings({"module", "requires-automatic"}) // our other modules are built later; protobuf has no descriptor
module org.tallystick.core {
    requires com.google.protobuf;
    requires java.logging;
    requires java.management;
    requires org.bouncycastle.pkix;
    requires org.bouncycastle.provider;
    requires org.bouncycastle.util;
    requires org.objectweb.asm;
    requires org.slf4j;
    requires transitive org.tallystick.support;

    exports org.tallystick.api;
    exports org.tallystick.api.bootstrap;
    exports org.tallystick.bridge;
    exports org.tallystick.codec;
    exports org.tallystick.contract;
    exports org.tallystick.contract.access;
    exports org.tallystick.contract.accounts;
    exports org.tallystick.contract.approvals;
    exports org.tallystick.contract.attachments;
    exports org.tallystick.contract.batch;
    exports org.tallystick.contract.fees;
    exports org.tallystick.contract.governance;
    exports org.tallystick.contract.group;
    exports org.tallystick.contract.members;
    exports org.tallystick.contract.registry;
    exports org.tallystick.contract.staking;
    exports org.tallystick.contract.store;
    exports org.tallystick.contract.token;
    exports org.tallystick.crypto;
    exports org.tallystick.model;
    exports org.tallystick.proof;
    exports org.tallystick.schema;
    exports org.tallystick.schema.decoder;
    exports org.tallystick.spi.attachments;
    exports org.tallystick.spi.consensus;
    exports org.tallystick.spi.runtime;
    exports org.tallystick.spi.storage;
    exports org.tallystick.spi.transport;

    // Internal to Tallystick's modules. These packages have no compatibility guarantee.
    exports org.tallystick.internal.client to
            org.tallystick,
            org.tallystick.anchor,
            org.tallystick.cli,
            org.tallystick.client,
            org.tallystick.gateway,
            org.tallystick.node,
            org.tallystick.projection,
            org.tallystick.relay,
            org.tallystick.spring;
    exports org.tallystick.internal.client.remote to
            org.tallystick.client,
            org.tallystick.gateway;
    exports org.tallystick.internal.code to
            org.tallystick.cli,
            org.tallystick.client,
            org.tallystick.gateway,
            org.tallystick.node,
            org.tallystick.processor,
            org.tallystick.testkit;
    exports org.tallystick.internal.common.codec to
            org.tallystick.cli,
            org.tallystick.client,
            org.tallystick.gateway,
            org.tallystick.node,
            org.tallystick.testkit;
    exports org.tallystick.internal.common.contract to
            org.tallystick.attachments,
            org.tallystick.cli,
            org.tallystick.gateway,
            org.tallystick.node,
            org.tallystick.spring,
            org.tallystick.testkit;
    exports org.tallystick.internal.common.contract.entries to
            org.tallystick.cli;
    exports org.tallystick.internal.common.crypto to
            org.tallystick.anchor,
            org.tallystick.attachments,
            org.tallystick.ballot,
            org.tallystick.cli,
            org.tallystick.gateway,
            org.tallystick.node,
            org.tallystick.p2p,
            org.tallystick.projection,
            org.tallystick.signers,
            org.tallystick.spring,
            org.tallystick.storage,
            org.tallystick.testkit;
    exports org.tallystick.internal.common.files to
            org.tallystick.anchor,
            org.tallystick.ballot,
            org.tallystick.cli,
            org.tallystick.node,
            org.tallystick.projection,
            org.tallystick.signers,
            org.tallystick.storage;
    exports org.tallystick.internal.common.http to
            org.tallystick.anchor,
            org.tallystick.ballot;
    exports org.tallystick.internal.common.merkle to
            org.tallystick.anchor,
            org.tallystick.attachments,
            org.tallystick.client,
            org.tallystick.gateway,
            org.tallystick.testkit;
    exports org.tallystick.internal.common.runtime to
            org.tallystick,
            org.tallystick.anchor,
            org.tallystick.attachments,
            org.tallystick.ballot,
            org.tallystick.cli,
            org.tallystick.client,
            org.tallystick.gateway,
            org.tallystick.node,
            org.tallystick.p2p,
            org.tallystick.projection,
            org.tallystick.signers,
            org.tallystick.spring,
            org.tallystick.storage,
            org.tallystick.testkit;
    exports org.tallystick.internal.common.schema to
            org.tallystick.cli,
            org.tallystick.gateway,
            org.tallystick.jackson,
            org.tallystick.kafka,
            org.tallystick.node,
            org.tallystick.projection,
            org.tallystick.relay,
            org.tallystick.spring,
            org.tallystick.testkit;
    exports org.tallystick.internal.common.text to
            org.tallystick,
            org.tallystick.cli,
            org.tallystick.testkit;
    exports org.tallystick.internal.execution to
            org.tallystick.cli,
            org.tallystick.testkit;
    exports org.tallystick.internal.execution.state to
            org.tallystick.testkit;
    exports org.tallystick.internal.execution.trie to
            org.tallystick.testkit;
    exports org.tallystick.internal.limiter to // and, at run time, to each loaded contract
            org.tallystick.testkit;
    exports org.tallystick.internal.node to
            org.tallystick,
            org.tallystick.node,
            org.tallystick.testkit;
    exports org.tallystick.internal.node.chain to
            org.tallystick.client,
            org.tallystick.testkit;
    exports org.tallystick.internal.node.fees to
            org.tallystick.testkit;
    exports org.tallystick.internal.node.health.findings to
            org.tallystick.cli;
    exports org.tallystick.internal.node.lifecycle to
            org.tallystick.cli,
            org.tallystick.node;
    exports org.tallystick.internal.node.mempool to
            org.tallystick.testkit;
    exports org.tallystick.internal.node.policy to
            org.tallystick.testkit;
    exports org.tallystick.internal.node.quota to
            org.tallystick.gateway;
    exports org.tallystick.internal.node.sync to
            org.tallystick.testkit;
    exports org.tallystick.internal.node.sync.wire to
            org.tallystick.testkit;

    uses org.tallystick.spi.attachments.AttachmentProvider;
}
