<#-- THIRD-PARTY.txt, filled in by license-maven-plugin. -->
<#-- By group id: the copyright lines that MIT and BSD licences require, where the jar has none. -->
<#assign notices = {
  "com.github.luben": "Copyright (c) 2015 Luben Karavelov. Contains Zstandard (BSD-3-Clause), Copyright (c) Yann Collet; Meta Platforms, Inc. and affiliates. All rights reserved.",
  "com.github.oshi": "Copyright (c) The OSHI Project Contributors",
  "de.siegmar": "Copyright (c) 2020 Oliver Siegmar",
  "io.modelcontextprotocol.sdk": "Copyright (c) 2025 Broadcom",
  "net.fornwall": "Copyright (c) 2016-2019 Fredrik Fornwall",
  "nl.tudelft.simulation": "Copyright (c) 2002-2025 Delft University of Technology. All rights reserved.",
  "org.apfloat": "Copyright (c) 2002-2021 Mikko Tommila",
  "org.conscrypt": "Copyright 2016 The Android Open Source Project. Contains modified parts of Netty and Apache Harmony; BoringSSL (Apache-2.0), Copyright The BoringSSL Authors and The OpenSSL Project Authors; and Fiat Cryptography (Apache-2.0), Copyright 2015-2020 the fiat-crypto authors.",
  "org.djutils": "Copyright (c) 2002-2025 Delft University of Technology. All rights reserved.",
  "org.rocksdb": "Offered under either licence, and used under Apache-2.0. Copyright (c) 2011-present, Facebook, Inc. Changed: only the native code for Linux and macOS on amd64 and arm64 is kept. Contains LevelDB (BSD-3-Clause), Copyright (c) 2011 The LevelDB Authors; Snappy (BSD-3-Clause), Copyright 2011, Google Inc.; xxHash (BSD-2-Clause), Copyright (C) 2012-2021 Yann Collet; LZ4 (BSD-2-Clause), Copyright (c) 2011-2020, Yann Collet; Zstandard (BSD-3-Clause), Copyright (c) Meta Platforms, Inc. and affiliates; the range locks of PerconaFT (Apache-2.0), Copyright (c) 2006, 2015, Percona and/or its affiliates; zlib, Copyright 1995-2026 Jean-loup Gailly and Mark Adler; bzip2, Copyright (C) 1996-2019 Julian R Seward. All rights reserved."
}/>
Third-party notices

Omerta is under the Apache License 2.0 (LICENSE). Its folder "lib" also holds
the ${dependencyMap?size} libraries below, each under its own licence, and unmodified unless its
notice says otherwise. You may replace any of these jars with your own build.

The licence texts are in the folder "licenses", or inside the jar. Further
notices are inside the jars. The Debian package installs both folders in
/usr/share/omerta. Source code is available from each project below.

The manual in the folder "site" includes Zensical's theme, Mermaid, MiniSearch
and lunr, all under the MIT licence. Their notices are in "site/assets".

<#list dependencyMap as entry>
<#assign library = entry.getKey()/>
${library.artifactId}-${library.version}.jar
  licence: ${entry.getValue()?join(", ")}
<#if notices[library.groupId]??>
  notice:  ${notices[library.groupId]}
</#if>
<#if library.url??>
  project: ${library.url}
</#if>
  maven:   ${library.groupId}:${library.artifactId}:${library.version}

</#list>
