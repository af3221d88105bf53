# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(models master worker storage faults speculation steps checks)
recoup_lto_objects(models)
target_link_libraries(models PUBLIC sim librecoup recoup_testing)
# Times, sizes and shares are integers here; doubles stay inside the kernel's laws.
get_target_property(models_sources models SOURCES)
recoup_ban_floating_point(${models_sources})
