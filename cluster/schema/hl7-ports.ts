/** The TCP ports that the packet filter opens for inbound HL7 interfaces. 2575 is registered with IANA for HL7. */
export const HL7_PORTS = { min: 2575, max: 2584 } as const;
