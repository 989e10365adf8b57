/* Another name of disk.c, for scripts that compile it themselves. */
#undef _FORTIFY_SOURCE
#include "disk.c"
