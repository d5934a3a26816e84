package shaded.awssdk.crt.io;

/** Has the name of a shaded class of the CRT, so the agent blocks its constructor. */
public class ClientBootstrap {}
