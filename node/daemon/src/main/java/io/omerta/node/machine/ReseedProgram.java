package io.omerta.node.machine;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;

/**
 * A program for amd64 guests that makes Linux reseed its random generator at once, by one call on its standard input. No program of the
 * small image makes that call, and Debian's cloud kernel lacks the driver that does so when a VM is cloned (vmgenid). What is merely
 * written to /dev/urandom waits for the next periodic reseeding, and until then all VMs of one saved state would draw the same bytes.
 * The program is assembled here because the image is built on users' computers, without a compiler.
 */
final class ReseedProgram {
    private static final long BASE = 0x400000;
    private static final short HEADER_BYTES = 64;
    private static final short SEGMENT_HEADER_BYTES = 56;

    private static final byte[] CODE = HexFormat.of()
            .parseHex(String.join(
                    "",
                    "b810000000", // mov eax, 16      ioctl
                    "31ff", //       xor edi, edi     standard input
                    "be07520000", // mov esi, 0x5207  RNDRESEEDCRNG
                    "0f05", //       syscall
                    "f7d8", //       neg eax
                    "89c7", //       mov edi, eax     the error number, or 0
                    "b83c000000", // mov eax, 60      exit
                    "0f05")); //     syscall

    private ReseedProgram() {}

    /** An ELF executable with one segment. */
    static byte[] bytes() {
        int length = HEADER_BYTES + SEGMENT_HEADER_BYTES + CODE.length;
        ByteBuffer file = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        file.put(new byte[] {0x7f, 'E', 'L', 'F', 2, 1, 1}).position(16); // 64 bits, little-endian, version 1
        file.putShort((short) 2).putShort((short) 62).putInt(1); // executable, x86-64, version 1
        file.putLong(BASE + length - CODE.length)
                .putLong(HEADER_BYTES)
                .putLong(0)
                .putInt(0); // entry, segments, no sections
        file.putShort(HEADER_BYTES)
                .putShort(SEGMENT_HEADER_BYTES)
                .putShort((short) 1)
                .position(HEADER_BYTES);
        file.putInt(1).putInt(5).putLong(0); // loaded for reading and executing, from the file's start
        file.putLong(BASE).putLong(BASE).putLong(length).putLong(length).putLong(0x1000);
        return file.put(CODE).array();
    }
}
