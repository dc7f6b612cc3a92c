/** An annotation processor that reports the findings of the contract code check as compiler errors. */
module org.tallystick.processor {
    requires java.compiler;
    requires jdk.compiler;
    requires org.tallystick.core;

    provides javax.annotation.processing.Processor with
            org.tallystick.processor.ContractProcessor;
}
