package io.omerta.node.compute;

import io.omerta.protocol.crypto.Ed25519Signer;
import io.omerta.protocol.crypto.KeyPair;
import io.omerta.protocol.crypto.Sha256Hasher;
import io.omerta.protocol.transaction.ComputeNatives;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * A process that stands for a machine: it has a key of its own and signs what it is asked. It writes its public key, then for
 * each line of a session and a nonce a signature, all in hexadecimal digits, and ends with its input.
 */
final class MachineProcess {
    private MachineProcess() {}

    /** Runs until there is no more input. */
    public static void main(String[] arguments) throws IOException {
        byte[] secret = new byte[KeyPair.PRIVATE_KEY_BYTES];
        new SecureRandom().nextBytes(secret);
        Ed25519Signer signer = new Ed25519Signer(KeyPair.ofPrivateKey(secret));
        HexFormat hex = HexFormat.of();
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.US_ASCII);
        out.println(signer.peerId().toHex());
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            int blank = line.indexOf(' ');
            Hash session = Hash.of(hex.parseHex(line.substring(0, blank)));
            ByteString nonce = ByteString.of(hex.parseHex(line.substring(blank + 1)));
            Hash statement = ComputeNatives.statement(session, nonce, new Sha256Hasher());
            out.println(hex.formatHex(signer.sign(statement).toByteArray()));
        }
    }
}
