# The licences under which a library may be shipped, each with its spellings in poms. Of several licences that a library
# offers, the first one in this file is taken. Read the library's licence before you add a spelling.
Apache-2.0:
  - Apache 2
  - Apache 2.0
  - Apache 2.0 License
  - Apache License 2.0
  - Apache License Version 2.0
  - Apache License version 2.0
  - Apache License, Version 2.0
  - Apache License, version 2.0
  - The Apache License, Version 2.0
  - The Apache Software License, Version 2.0
  - The Apache Software License, version 2.0
0BSD: []
MIT-0: []
MIT:
  - (Apache-2.0 OR MIT)
  - Bouncy Castle Licence
  - MIT License
  - The MIT License
  - The MIT License (MIT)
BSD-2-Clause:
  - BSD 2-Clause License
# The Eclipse Distribution License is this licence.
BSD-3-Clause:
  - BSD 3-clause
  - BSD 3-clause New License
  - BSD License
  - EDL 1.0
  - Eclipse Distribution License - v 1.0
  - Eclipse Distribution License v. 1.0
  - Go License
  - The (New) BSD License
  - The BSD License
Public Domain: []
# These bind only the library's own files, which we do not change. NOTICE has to say where their source is.
EPL-2.0:
  - EPL 2.0
MPL-1.1:
  - Mozilla Public License Version 1.1
MPL-2.0:
  - Mozilla Public License Version 2.0
  - Mozilla Public License, Version 2.0
# A user also has to be able to replace the library, so it must stay a jar of its own.
LGPL-2.1-or-later:
  # Time4J's pom has this name, and its source files add "or any later version".
  - GNU LESSER GENERAL PUBLIC LICENSE, Version 2.1, February 1999
  - GNU Lesser General Public License (LGPL), version 2.1 or later
