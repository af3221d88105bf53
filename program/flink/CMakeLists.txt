# SPDX-License-Identifier: GPL-3.0-or-later
recoup_folder(flink_hazards hazards hazards/entries)
target_link_libraries(flink_hazards PUBLIC scenarios)
target_compile_definitions(flink_hazards PRIVATE RECOUP_VERSION="${PROJECT_VERSION}")
recoup_folder(flink logs eventlog)
target_link_libraries(flink PUBLIC flink_hazards importers PRIVATE recoup_jansson)
