# Which files are compiled together, and which are optimised in full (HOT). README.md says how to choose.

# Task graphs, platforms, what is computed from a trace, and numerical work.
loom_unit(model HOT core/base/{hash,portable,rng,spec,stable_sort,statistics,typed_text,units}
  core/model/graph/{csr,data_columns,edge_draft,graph_builder,graph_columns,graph_measures,name_index,task_graph,topological}
  core/model/graph/strong_components  # it shares Boost.Graph with csr
  core/model/{record,cost} core/laws/serial_total core/results/prediction/scenario_facts
  core/model/platform/{full,gpu_cluster,link_names,platform,platform_draft,row_router,star,two_tier,message_cost}
  core/model/platform/zones/{fat_tree,star_zone,zone_tree}
  core/results/trace/{active_transfers,checkpoints,committed_spans,critical_chain,part_ranges,replay,task_fates,timeline,transfer_table}
  core/results/trace/metrics/{bounds,core_*,job_times,link_use,metrics*,node_use}
  core/results/trace/checker/{checker*,attempt_rules,lane_rules,gang_rules,transfer_rules,retry_rules,failure_rules,workload_rules}
  core/workloads/layered core/results/monitoring/{link_probes,node_probes,probes,task_probes} core/io/promql/series_store
  core/systems/{system_flows,system_tally} core/systems/*/{crowd_ledger,gang_tally,mpi_tally,serving_history,serving_figures}
  core/domains/crowd/{dawid_skene,one_coin,person_answer,posteriors}
  core/domains/durability/{block_placement,failure_chain,loss_trials}
  core/domains/vertex/{edge_list,graph_generators,vertex_graph,vertex_partitions,vertex_profile,vertex_programs}
  core/domains/collectives/{collective_group,collective_pattern,collective_schedule,collective_team} core/systems/mpi/mpi_loops
  core/domains/scaling/{bin_packing,cluster_autoscaler,dask_adaptive,fleet_view}
  core/domains/serving/{kv_cache,replica,step_time} core/domains/training/roofline
  core/results/faults/timetable core/domains/streams/{backpressure,latency_markers,stream_deployment,stream_flow})
# Schedulers, and the models that really learn.
loom_unit(schedule HOT core/schedule/online/{baselines,device_eft,fifo,idle_nodes,online_scheduler,width_queue,work_stealing,policies}
  core/schedule/batch/{batch_scheduler,conservative,easy,job_*,node*,outlook}
  core/schedule/{alike_nodes,capacity_profile,part_capacity,user_scheduler} core/schedule/frameworks/{dask*,ray*}
  core/schedule/search/{exact_state,branch_and_bound,genetic,local_search}
  core/schedule/planning/{gap_list,partial_schedule,plan_decoder,priority_order,slot_timeline,gang_*,part_planner,piece_plans}
  core/schedule/heuristics/{heft,min_min,optimistic_cost,peft,ready_*,dominant_sequence,dsc,fcp,flb,hbmct}
  core/schedule/heuristics/{last_message,bil,gdl,lookahead,sufferage,wba} core/domains/learning)
# Reading and writing large files.
loom_unit(files HOT core/io/text/{json_*,recognise,text_encoding,text_escape,text_window}
  core/io/archive/{run_file_seal,sqlite_file} core/files/export/chrome_trace
  core/import/jobs/{cluster_use,google_events,job_log,sacct,swf} core/import/table/{log_clock,sheet_rows}
  core/import/workflows/{dot*,task_list,wfformat_build,wfformat_reader}
  core/import/{draft_*,workload_draft} core/io/fields/{fields,json_*} core/scenario/{check_terms,json_document}
  core/scenario/workload/task_fields core/files/runfile/{run_file_parts,run_file_records,run_file_tables,run_table_moves,run_table_tasks}
  core/io/lua/{lua_json,portable_angles} core/domains/programs/{json_body,shown_log} core/domains/programs/script/script_node)
loom_unit(engine HOT sim/loop sim/world/{virtual,flow} sim/logic/{booking,coordinator}
  sim/logic/script/{placing_functions,script_values,world_functions} sim/logic/fleet/{fleet,fleet_load,provider,scaler}
  sim/systems/{collective_run,fetch_list,object_table,shuffle*,system_runtime,system_waits} sim/systems/megatron/megatron_conditions
  sim/systems/ray/{ray_pulls,ray_store} sim/systems/crowd/{item_*,leases,roster} sim/systems/gang/gang_steps
  sim/systems/mpi/{mpi_collectives,mpi_ranks} sim/systems/dask/{dask_cluster,dask_dispatch,dask_fetcher,dask_memory,dask_threads}
  sim/systems/serving sim/logic/storage/{block_repairs,block_transfers})
loom_unit(api HOT core/api)  # a scheduler in C++ or Python decides through it
loom_unit(kernels HOT sim/real/kernels/{busy_kernels,image,transpose} sim/real/ranks/buffer_collective)
# What the window does for every frame.
loom_unit(views HOT app/views/canvas/{box_painting,pixels,drawing_painter,time_axis}
  app/common/picture/{cluster_history,drawing,network_shapes,node_shapes,pace}
  app/features/serving/{request_lanes,request_source}
  app/views/dag/{block_layout,edge_layer,group_text,grouping,layer_order,layered_layout,node_painter,task_map}
  app/views/timecanvas/{time_layout,time_painter,time_plot,time_scene,time_shapes}
  app/views/timeline/{gantt_model,node_rows,schedule_bars,run_pair,lane_curve,schedule_index,schedule_source})

# All other files. Those that no unit names form one unit for each target.
# The lists of systems stand alone, so that tests/extension can link longer ones in their place.
loom_unit(system_list core/systems/registry sim/systems/drivers)
loom_unit(scenario core/io/fields core/workloads/*/*_fields core/workloads/job_description core/import/*_fields
  core/domains/programs/script/*_fields
  core/schedule/batch/*_fields core/scenario core/files/tournament core/files/runfile/load_scenario)  # they share templates
loom_unit(import core/import core/workloads/crowd/{*_file,label_draft,label_heading} core/workloads/training/model_config
  core/workloads/serving/served_config
  core/results/monitoring/recorded_series core/files/runfile/restore_platform)
loom_unit(systems core/model/platform core/{schedule,systems})
loom_unit(results core/results/{bill,measures,sections,trace} core/files/{export,runfile} core/io/lua
  core/domains/{programs,ranks} core/results/monitoring core/io/promql)
loom_unit(drivers sim/systems)
loom_unit(pages app/pages)
loom_unit(features app/{features,window})
loom_unit(views app/views)

# The tests.
loom_unit(tests_files tests/core/import tests/core/files/{export,runfile} tests/core/io/{text,promql} tests/core/domains/ranks)
loom_unit(tests_scenario tests/core/{scenario,base,workloads} tests/core/results/trace tests/core/model/{graph,platform})
loom_unit(tests_schedule tests/core/schedule tests/core/model/cost tests/core/results/{prediction,bill} tests/core/domains/scaling)
loom_unit(tests_core tests/core)
loom_unit(tests_library tests/include)  # the public headers and ours have equal names
loom_unit(tests_systems tests/sim/systems)
loom_unit(tests_engine tests/sim/logic/coordinator tests/sim/world/{flow,virtual,faults} tests/sim/{session,loop})
loom_unit(tests_sim tests/sim)
loom_unit(tests_views
  tests/app/{canvas,cluster,compare,crowd,dag,export,inspector,models,programs,ranks,system,tables,timecanvas,timeline})
